import DevTools
import Platform

CurrentProcess.exit(await TrialRunner.run(Array(CommandLine.arguments.dropFirst())))
