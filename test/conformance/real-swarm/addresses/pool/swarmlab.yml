stacks: { pool: stack.yml }
managers: 3
workers: 2
