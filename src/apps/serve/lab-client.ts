#!/usr/bin/env node

// The standalone `lab` command. It sends its arguments to `swarmlab serve`, so that a script runs under a
// real bash as it does in the simulator.

import { request } from 'node:http';
import process from 'node:process';
import { quoted } from '../../lab/base/shell-words.ts';
import { exitCodeHeader } from './lab-routes.ts';

/** The server named by DOCKER_HOST. Default: 127.0.0.1:2375. */
function server(): { readonly host: string; readonly port: number } {
  const [, host = '127.0.0.1', port = '2375'] =
    /^tcp:\/\/(\[[^\]]*\]|[^:/]+)(?::(\d+))?/.exec(process.env.DOCKER_HOST ?? '') ?? [];
  return { host, port: Number(port) };
}

const { host, port } = server();
const line = process.argv.slice(2).map(quoted).join(' ');
const sent = request(
  { host: host.replace(/^\[|\]$/g, ''), port, method: 'POST', path: '/lab/command' },
  (response) => {
    const exitCode = Number(response.headers[exitCodeHeader] ?? 1);
    response.pipe(exitCode === 0 ? process.stdout : process.stderr);
    response.on('end', () => {
      process.exitCode = exitCode;
    });
  },
);
sent.on('error', () => {
  process.stderr.write(
    `lab: cannot connect to ${host}:${port}: start swarmlab serve, or set DOCKER_HOST to its address\n`,
  );
  process.exitCode = 1;
});
sent.end(line);
