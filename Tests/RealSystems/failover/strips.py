"""Turns requests into strips, which have the outcomes of each second, and stores them in strips/."""
import bisect
import collections
import itertools
import math
import os

from record import HERE

OK, WAITED, STALE, STALE_AFTER_WAIT, FAILED, FAILED_AFTER_WAIT, PENDING = "owsSfF?"
# A request waits if it takes more than this many seconds, as in clustertop's reports.
WAIT = 1


def freshness(requests):
    """Returns a function that gives the highest number of a read's shard that was acknowledged before it began."""
    times, highest = collections.defaultdict(list), collections.defaultdict(lambda: [0])
    for write in sorted((each for each in requests if each.is_acknowledged_write), key=lambda each: each.ended):
        times[write.shard].append(write.ended)
        highest[write.shard].append(max(highest[write.shard][-1], write.number))
    return lambda read: highest[read.shard][bisect.bisect_left(times[read.shard], read.sent)]


def outcome(request, fresh_value):
    if request.ended is None:
        return PENDING
    has_waited = request.ended - request.sent > WAIT
    if request.error:
        return FAILED_AFTER_WAIT if has_waited else FAILED
    if request.kind == "reads" and request.value < fresh_value(request):
        return STALE_AFTER_WAIT if has_waited else STALE
    return WAITED if has_waited else OK


def make_strips(requests, start, end):
    """Maps a name such as `east reads` to a word for each second, with a letter for each request sent in it."""
    fresh_value = freshness(requests)
    strips = collections.defaultdict(lambda: [""] * (end - start))
    for request in requests:
        if start <= request.due < end:
            strip = strips[f"{request.location} {request.kind}"]
            strip[math.floor(request.due) - start] += outcome(request, fresh_value)
    return {name: ["".join(sorted(word)) for word in strips[name]] for name in sorted(strips)}


def is_calm(strips, seconds):
    """Whether every request has ended, and four fifths were ok in each of the last seconds."""
    return all(
        PENDING not in "".join(strip) and all(word.count(OK) >= 0.8 * len(word) for word in strip[-seconds:])
        for strip in strips.values())


def compress(strip):
    return " ".join(f"{len(list(run))}*{word}" for word, run in itertools.groupby(strip))


def path(kind):
    return f"{HERE}/strips/{kind}.txt"


def load(kind):
    """Returns the stored trials of a product, each as a dictionary of texts."""
    if not os.path.exists(path(kind)):
        return []
    with open(path(kind)) as file:
        return [dict(line.split(": ", 1) for line in block.splitlines()) for block in file.read().split("\n\n")]


def save(kind, trials):
    with open(path(kind), "w") as file:
        file.write("\n".join("".join(f"{name}: {text}\n" for name, text in trial.items()) for trial in trials))
