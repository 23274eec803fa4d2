stacks:
  store: stack.yml
managers: 3
workers: 2
