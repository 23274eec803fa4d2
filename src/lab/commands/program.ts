// `lab program`: describes how the simulated program of a service behaves. Deploying a project adds this
// command to the session's plan for each of the project's services.

import { exactly } from '../../simulation/docker/command-line/command.ts';
import { bool, string } from '../../simulation/docker/command-line/flag.ts';
import { productNames, serverNames } from '../../simulation/model/proxy/types.ts';
import { defineProgram } from '../operations/setup.ts';
import { argument, type LabCommand } from './command.ts';
import { integerRange, oneOf, stopTime, time } from './flag-types.ts';

const proxyNames = [...productNames, ...serverNames];

export const program = {
  name: 'program',
  usage: 'SERVICE',
  short: 'Describe the program of a service, whatever image it runs',
  long: 'It applies to containers started from now on. What `lab image` says takes precedence.',
  arity: exactly(1),
  flags: [
    { name: 'listens-after', kind: time, usage: 'Startup time before it responds', defaultValue: '0s' },
    { name: 'starts-when-ready', kind: bool, usage: 'Its task starts only when it responds' },
    { name: 'stop', kind: stopTime, usage: 'Time to stop, or "ignores" to keep running until killed' },
    { name: 'stop-code', kind: integerRange(0, 255), usage: 'Its exit code after the time of --stop' },
    { name: 'memory', kind: string, usage: 'Memory that it uses, such as 900m, or "heap" for that of -Xms' },
    { name: 'ends-after', kind: time, usage: 'It is a job, and exits with 0 after this time' },
    { name: 'requires', kind: string, usage: 'It exits unless one of these variables is set (repeatable)' },
    {
      name: 'refuses',
      kind: string,
      usage: 'Variable, flag or mount target with which it exits, unless --requires is met (repeatable)',
    },
    { name: 'needs', kind: string, usage: 'Service without which it exits at startup (repeatable)' },
    {
      name: 'starts-alone',
      kind: bool,
      usage: 'Without a service that it needs, it only fails its requests',
    },
    {
      name: 'proxy',
      kind: oneOf(...proxyNames),
      usage: `It is this proxy: ${proxyNames.join(', ')}`,
    },
    { name: 'route', kind: string, usage: 'ADDRESS=SERVICE that it routes by name (repeatable)' },
    { name: 'presumed', kind: string, usage: 'Address whose route is only a guess (repeatable)' },
    {
      name: 'resolves-once',
      kind: string,
      usage: 'Service of a --route that it looks up only at its start (repeatable)',
    },
    {
      name: 'proxy-setting',
      kind: string,
      usage: 'KEY=VALUE from the settings files of Traefik (repeatable)',
    },
    {
      name: 'proxy-api',
      kind: string,
      usage: 'Engine API version that the proxy insists on, or "none" without access',
    },
    { name: 'always-works', kind: bool, usage: 'Its command and health check count as working' },
    { name: 'data', kind: string, usage: 'Path in the container that holds its data (repeatable)' },
    { name: 'shared-data', kind: string, usage: 'The same, on storage that all machines share (repeatable)' },
    { name: 'peers', kind: string, usage: 'Service of the cluster that replicates its data (repeatable)' },
  ],
  run: (call) => {
    const { flags, session } = call;
    const proxy = proxyNames.find((name) => name === flags.text('proxy'));
    defineProgram(session, argument(call, 0), {
      listensAfter: flags.text('listens-after'),
      startsWhenReady: flags.on('starts-when-ready'),
      ...(flags.changed('stop') && { stop: flags.text('stop') }),
      ...(flags.changed('stop-code') && { stopCode: flags.number('stop-code') }),
      ...(flags.changed('memory') && { memory: flags.text('memory') }),
      ...(flags.changed('ends-after') && { endsAfter: flags.text('ends-after') }),
      requires: flags.list('requires'),
      refuses: flags.list('refuses'),
      needs: flags.list('needs'),
      startsAlone: flags.on('starts-alone'),
      ...(proxy && { proxy }),
      route: flags.list('route'),
      presumed: flags.list('presumed'),
      resolvesOnce: flags.list('resolves-once'),
      proxySetting: flags.list('proxy-setting'),
      ...(flags.changed('proxy-api') && { proxyApi: flags.text('proxy-api') }),
      alwaysWorks: flags.on('always-works'),
      data: flags.list('data'),
      sharedData: flags.list('shared-data'),
      peers: flags.list('peers'),
    });
  },
} as const satisfies LabCommand;
