stacks:
  portal: stack.yml
managers: 3
workers: 2
