stacks:
  shop: stack.yml
managers: 3
workers: 2
images:
  acme/lingers: { responds_after: 1s, stops_in: ignores }
