# The project of docs/guides/checking.md. It has three mistakes.
stacks:
  proxy: proxy.yml
  data: data.yml
  shop: shop.yml
managers: 3
workers: 2
