// `tsx record.ts nginx|caddy [SEED] [--save]`: gives 300 generated files to the real proxy on the path, and compares.
// A file agrees unless a request is said to reach a backend that did not get it, or a valid file is reported as a finding.
// The proxy, its backends and its name server listen on 127.0.0.1 only, and the files are rewritten to name those ports.

import { spawn, spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get, type Server } from 'node:http';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { compare, type Recorded, recordingOf, requests, summaryOf } from './compare.ts';
import { backends, generateFiles, ports, type SettingsFile } from './files.ts';

const proxy = process.argv[2] === 'caddy' ? 'caddy' : 'nginx';
const loopback = '127.0.0.1';
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-proxy-'));
const [main, pidFile] = [join(folder, 'main'), join(folder, 'pid')];

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, loopback).unref(), 'listening');
  const address = server.address();
  return typeof address === 'object' ? (address?.port ?? 0) : 0;
}

const realPorts = new Map<string, number>();
for (const name of backends)
  realPorts.set(name, await listen(createServer((_, response) => response.setHeader('backend', name).end())));
for (const port of ports) {
  const server = createServer();
  realPorts.set(String(port), await listen(server));
  server.close();
}

/** Answers every question with the loopback address. */
const nameServer = createSocket('udp4').on('message', (question, { port }) => {
  const header = Buffer.from([0x81, 0x80, 0, 1, 0, 1, 0, 0, 0, 0]);
  const record = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 127, 0, 0, 1]);
  nameServer.send([question.subarray(0, 2), header, question.subarray(12), record], port, loopback);
});
await once(nameServer.bind(0, loopback).unref(), 'listening');

function onLoopback({ path, text }: SettingsFile): string {
  const own = text.replace(/(set \S+ http:\/\/)?\b(web|api|other):8000/g, (_, set, name) =>
    set ? `${set}${name}:${realPorts.get(name)}` : `${loopback}:${realPorts.get(name)}`,
  );
  if (proxy === 'caddy') {
    const options = `admin off\nauto_https off\npersist_config off\ndefault_bind ${loopback}\nhttp_port ${realPorts.get('80')}\n`;
    const sites = own.replace(/:(8[01])\b/g, (_, port) => `:${realPorts.get(port)}`);
    const start = /^(\uFEFF?)(\{\n)?/;
    return sites.replace(start, (_, mark, brace) => `${mark}{\n${options}${brace ? '' : '}\n'}`);
  }
  const sites = own
    .replace(/server \{\n(?![^{]*listen)/g, '$&listen 80;\n')
    .replace(/listen (8[01])/g, (_, port) => `listen ${loopback}:${realPorts.get(port)}`)
    .replaceAll('127.0.0.11', `${loopback}:${nameServer.address().port} ipv6=off`);
  if (path.endsWith('/nginx.conf')) return sites;
  writeFileSync(join(folder, 'site'), sites);
  return `events {} http { access_log off; include ${folder}/site; }`;
}

function ask({ host, path, port }: (typeof requests)[number]): Promise<string> {
  return new Promise((answer) => {
    const options = {
      host: loopback,
      port: realPorts.get(String(port)),
      path,
      headers: { host },
      agent: false,
    };
    get(options, (response) =>
      answer(
        String((response.resume().statusCode === 200 && response.headers.backend) || response.statusCode),
      ),
    ).on('error', () => answer('closed'));
  });
}

async function record(file: SettingsFile): Promise<Recorded> {
  writeFileSync(main, onLoopback(file));
  rmSync(pidFile, { force: true });
  const args =
    proxy === 'caddy'
      ? ['run', '--config', main, '--adapter', 'caddyfile', '--pidfile', pidFile]
      : [
          '-c',
          main,
          '-e',
          'stderr',
          '-g',
          `daemon off; master_process off; user ${userInfo().username}; pid ${pidFile};`,
        ];
  const env = { PATH: process.env.PATH, HOME: folder };
  const child = spawn(proxy, args, { cwd: folder, env, stdio: ['ignore', 'ignore', 'pipe'] });
  const exit = once(child, 'exit');
  let log = '';
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  const isReady = () => (proxy === 'caddy' ? log.includes('serving initial') : existsSync(pidFile));
  while (child.exitCode === null && !isReady()) await setTimeout(3);
  if (child.exitCode !== null) return file;
  const answers = await Promise.all(requests.map(ask));
  child.kill('SIGKILL');
  await exit;
  return { ...file, answers };
}

const { stdout, stderr } = spawnSync(proxy, [proxy === 'caddy' ? 'version' : '-v'], { encoding: 'utf8' });
const version = /\d+\.\d+\.\d+/.exec(`${stdout}${stderr}`)?.[0];
const files: Recorded[] = [];
for (const file of generateFiles(proxy, Number(process.argv[3] ?? 1), 300)) files.push(await record(file));
rmSync(folder, { recursive: true });
if (process.argv.includes('--save'))
  writeFileSync(recordingOf(proxy), gzipSync(JSON.stringify({ version, files })));
const comparison = compare(proxy, files);
process.stdout.write(
  `${[...comparison.differences, `${summaryOf(proxy, comparison)} (${version})`].join('\n')}\n`,
);
process.exitCode = comparison.differences.length === 0 && comparison.valid > 0 ? 0 : 1;
