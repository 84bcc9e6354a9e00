import CLI
import Platform

CurrentProcess.exit(Program.run(CommandLine.arguments.dropFirst()))
