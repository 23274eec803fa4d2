// The files on which yq is tested.

export const files = {
  'stack.yml': `# The shop.
version: "3.8"

services:
  web:
    image: nginx:1.25 # pinned
    ports:
      - "8080:80"
      - 443:443
    environment:
      MODE: 'prod'
      EMPTY:
    networks: [front, back]
    deploy:
      replicas: 3
      labels:
        traefik.enable: "true"

  # Holds the orders.
  db:
    image: postgres:16
    command: postgres -c max_connections=200 -c shared_buffers=256MB -c log_statement=all -c log_destination=stderr
    environment:
      - A=1
      - B=two, three
    healthcheck:
      test: |
        pg_isready
        true
  my-job: {}

networks:
  front:
  back:
    internal: true
`,
  'many.yml': 'a: 1\n---\n# second\na: 2\n',
  'data.json':
    '{"users": [{"name": "Ann", "age": 30, "on": true}, {"name": "Bö, b", "age": 4.5, "on": null}], "n": [3, 1, 3, 2]}\n',
  'data.xml':
    '<?xml version="1.0"?>\n<root><user id="7">Ann</user><item><n>1</n></item><item><n>2 &amp; 3</n></item><none/></root>\n',
  'data.ini': 'top=1\n[database]\nhost = db ; comment\nssl=true\n[a.b]\nlist[]=x\nlist[]=y\n',
  'data.csv': 'name,age,since\nAnn,30,2024-01-02T03:04:05Z\n"Bo, b",,x\n',
  'data.tsv': 'name\tage\nAnn\t30\n',
  'data.toml': 'title = "t"\nday = 2024-01-02\n[package]\nname = "p"\nports = [1, 2]\n[[bin]]\nx = 1.5\n',
  'post.md': '---\ntitle: Hello # greeting\ntags: [a, b]\n---\n# Text\n',
  'toml.md': '+++\ntitle = "Hello"\n+++\ntext\n',
  'json.md': '{{{\n{"title": "Hello"}\n}}}\ntext\n',
  'bad.yml': 'a: [1\n',
  'empty.yml': '',
};
