#ifndef CEMBEDDED_H
#define CEMBEDDED_H

#include <stddef.h>

/// Text files compiled into the program, back to back, each followed by a zero byte.
typedef struct {
  const unsigned char *bytes;
  size_t length;
} embedded_files;

/// Sources/Library
embedded_files embedded_scenarios(void);
/// Sources/Library/Figures
embedded_files embedded_figures(void);
/// Sources/Library/Published
embedded_files embedded_published(void);
/// Sources/Library/Lessons
embedded_files embedded_lessons(void);
/// Sources/Library/Review
embedded_files embedded_review_topics(void);
/// Sources/Library/Products
embedded_files embedded_products(void);
/// Sources/Manual
embedded_files embedded_manual_pages(void);
/// Themes
embedded_files embedded_themes(void);

#endif
