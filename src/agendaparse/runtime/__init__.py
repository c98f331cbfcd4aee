"""How a parse shares a process with its caller: arguments, time limits, exceptions, forks, memory and programs."""
