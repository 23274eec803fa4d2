stacks:
  notes: stack.yml
managers: 3
workers: 2
addresses: { "http://notes.test:81": app }
