stacks:
  campus: stack.yml
managers: 3
workers: 2
