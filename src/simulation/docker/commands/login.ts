// docker login, docker logout

import type { AuthConfig, AuthResponse } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { configFolder } from '../address.ts';
import { postJson } from '../client.ts';
import { atMost, type Command, type Invocation } from '../command-line/command.ts';
import { bool, string } from '../command-line/flag.ts';
import { CommandFailure } from '../failure.ts';
import { immediate } from '../immediate.ts';
import { type Credential, credentialsOf, type DockerHost, omit } from '../process.ts';

/** Where Docker Hub's credentials are kept. */
const hub = 'https://index.docker.io/v1/';

export const login: Command = {
  name: 'login',
  usage: '[OPTIONS] [SERVER]',
  short: 'Authenticate to a registry',
  long: 'Authenticate to a registry.\nDefaults to Docker Hub if no server is specified.',
  section: 'common',
  arity: atMost(1),
  flags: [
    {
      name: 'password',
      shorthand: 'p',
      kind: string,
      usage: 'Password or Personal Access Token (PAT)',
    },
    {
      name: 'password-stdin',
      kind: bool,
      usage: 'Take the Password or Personal Access Token (PAT) from stdin',
    },
    { name: 'username', shorthand: 'u', kind: string, usage: 'Username' },
  ],
  run: runLogin,
};

export const logout: Command = {
  name: 'logout',
  usage: '[SERVER]',
  short: 'Log out from a registry',
  long: 'Log out from a registry.\nIf no server is specified, the default is defined by the daemon.',
  section: 'common',
  arity: atMost(1),
  run: immediate(({ args: [server], host }) => {
    if (server === undefined || server === '') {
      host.out(`Removing login credentials for ${hub}\n`);
      credentialsOf(host).delete(hub);
      return 0;
    }
    const name = hostnameOf(server);
    host.out(`Removing login credentials for ${name}\n`);
    for (const key of [server, name]) credentialsOf(host).delete(key);
    return 0;
  }),
};

/** The key under which a registry's credentials are stored. */
function registryOf(server = ''): string {
  return ['', 'docker.io', hub].includes(server) ? hub : hostnameOf(server);
}

function hostnameOf(server: string): string {
  return server.replace(/^https?:\/\//, '').split('/')[0] ?? server;
}

function* runLogin(invocation: Invocation): Fiber<number> {
  const { args, flags, client, host } = invocation;
  const registry = registryOf(args[0]);
  const fromStdin = flags.on('password-stdin');
  if (fromStdin && flags.changed('password')) {
    throw new CommandFailure('conflicting options: cannot specify both --password and --password-stdin');
  }
  if (fromStdin && !flags.changed('username')) {
    throw new CommandFailure('the --password-stdin option requires --username to be set');
  }
  for (const name of ['username', 'password']) {
    if (flags.changed(name) && flags.text(name) === '') throw new CommandFailure(`${name} is empty`);
  }
  if (flags.changed('password')) {
    host.err('WARNING! Using --password via the CLI is insecure. Use --password-stdin.\n');
  }
  const stored = credentialsOf(host).get(registry);
  const isBare = flags.text('username') === '' && flags.text('password') === '';
  const credential = isBare && stored !== undefined ? stored : yield* readCredential(invocation, registry);
  if (isBare && stored !== undefined) {
    host.err(`Authenticating with existing credentials... [Username: ${stored.username}]\n`);
    host.err(
      "\n Info -> To login with a different account, run 'docker logout' followed by 'docker login'\n\n\n",
    );
  }
  const request: AuthConfig = {
    username: credential.username,
    password: credential.password,
    serveraddress: registry,
  };
  const { Status: status } = yield* postJson<AuthResponse>(client, '/auth', request);
  credentialsOf(host).set(registry, credential);
  // Unchanged credentials are not saved again, so docker prints no warning.
  const isUnchanged = credential.username === stored?.username && credential.password === stored?.password;
  if (!isUnchanged) warnUnencryptedStorage(host);
  if (status !== '') host.out(`${status}\n`);
  return 0;
}

/** @throws CommandFailure if the username or password is missing, and the user does not or cannot type it */
function* readCredential({ flags, host }: Invocation, registry: string): Fiber<Credential> {
  const { ask, out, err } = host;
  let username = flags.text('username');
  let password = flags.on('password-stdin') ? host.stdin().replace(/\r?\n$/, '') : flags.text('password');
  if (username !== '' && password !== '') return { username, password };
  if (ask === undefined || host.input?.isTerminal !== true) {
    if (!flags.on('password-stdin') && !flags.changed('password')) {
      const remedy = `add --stand-in 'docker login=docker login "\${@:2}" -u user -p password'`;
      omit(host, 'docker login: a script has neither a keyboard nor your saved login', remedy);
    }
    throw new CommandFailure('Error: Cannot perform an interactive login from a non TTY device');
  }
  if (username === '') {
    if (registry === hub && password === '') {
      err('Failed to start web-based login - falling back to command line login...\n\n');
    }
    if (registry === hub) out(hubHints);
    const known = credentialsOf(host).get(registry)?.username;
    out(known === undefined ? 'Username: ' : `Username (${known}): `);
    username = (yield* ask()).trim() || (known ?? '');
    if (username === '') throw new CommandFailure('Error: Non-null Username Required');
  }
  if (password === '') {
    if (registry === hub) err(tokenNote);
    out('Password: ');
    password = (yield* ask(true)).trim();
    out('\n');
    if (password === '') throw new CommandFailure('Error: Password Required');
  }
  return { username, password };
}

const hubHints = `Log in with your Docker ID or email address to push and pull images from Docker Hub. If you don't have a Docker ID, head over to https://hub.docker.com/ to create one.
You can log in with your password or a Personal Access Token (PAT). Using a limited-scope PAT grants better security and is required for organizations using SSO. Learn more at https://docs.docker.com/go/access-tokens/

`;

const tokenNote = `
 Info -> A Personal Access Token (PAT) can be used instead.
         To create a PAT, visit https://app.docker.com/settings
${' '.repeat(9)}
${' '.repeat(9)}
`;

function warnUnencryptedStorage({ err, env }: DockerHost): void {
  err(`
WARNING! Your credentials are stored unencrypted in '${configFolder(env)}/config.json'.
Configure a credential helper to remove this warning. See
https://docs.docker.com/go/credential-store/

`);
}
