# One replica that any machine can take over.
services:
  worker:
    image: example/worker:1
