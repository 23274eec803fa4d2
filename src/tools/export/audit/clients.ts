// The audit's rules for `docker` and `curl` (audit.ts). At run time, runner/stand-ins.sh lets both reach only the
// swarm. So these rules check their other effects, such as writing local files or pushing to a registry.

import { type CommandAudit, type Context, onMachine, safeOptions, Unsafe, words } from './context.ts';
import { checkWrite, includeWhole } from './files.ts';
import { anyName, isKnown, plain } from './values.ts';

/** These docker commands are safe with any arguments: they change only the engine, or the workload's own config. */
const engineCommands =
  words(`attach commit config diff events exec help history images import info inspect kill list load login logout logs ls
  network node pause port prune ps pull remove rename restart rm rmi secret service stack start stats stop swarm system tag top
  unpause update version volume wait`);
const composeCommands = words('build config down exec logs ps pull restart rm start stop up version');
const buildOptions = `t,tag= f,file= q,quiet build-arg= label= target= platform= network= progress= cache-from= secret= no-cache pull rm
  force-rm load`;

/** Calls `relyOn` only for arguments that decide safety, so the operator's other variables still reach the swarm. */
export const docker: CommandAudit = (args, context) => {
  const { operands } = safeOptions(args, 'c,context= H,host= v,version help', true);
  const group = plain(operands[0] ?? '');
  const isBuilder = group === 'builder' || group === 'buildx';
  const isGrouped = isBuilder || group === 'container' || group === 'image';
  const [first = 'help', ...rest] = operands.slice(Number(isGrouped));
  const command = context.relyOn(first);
  const relied = (): readonly string[] => rest.map((arg) => context.relyOn(arg));
  // A new builder can be on any host.
  if (isBuilder && command === 'create') throw unknownCommand(context);
  if (engineCommands.includes(command) || (command === 'context' && rest[0] === 'use')) return;
  // The engine pushes, so this registry is in the swarm.
  if (command === 'push' && /^(?:localhost|127\.0\.0\.1)(?::\d+)?\//.test(relied().at(-1) ?? '')) return;
  if (command === 'run' || command === 'create') {
    const at = rest.findIndex((arg) => arg.startsWith('--cidfile'));
    if (at >= 0) checkWrite(context.relyOn(rest[at]?.split('=')[1] ?? rest[at + 1] ?? ''), context);
  } else if (command === 'save' || command === 'export')
    checkWrite(safeOptions(relied(), 'o,output=').value('o') ?? '', context);
  else if (command === 'cp') {
    const [source = '', target = ''] = safeOptions(relied(), 'a,archive q,quiet L').operands;
    if (/^[^/.][^/]*:/.test(target)) includeWhole(source, context);
    else checkWrite(target, context);
  } else if (command === 'build')
    for (const folder of safeOptions(rest.map(plain), buildOptions).operands) includeWhole(folder, context);
  else if (command === 'compose') compose(rest.map(plain), context);
  else throw unknownCommand(context);
};

export const compose: CommandAudit = (args, context) => {
  const [command = 'version', ...rest] = safeOptions(
    args,
    'f,file= p,project-name= env-file= profile= v,version',
    true,
  ).operands;
  if (!composeCommands.includes(command) || rest.some((arg) => /^(?:--push|--output|-o)/.test(arg)))
    throw unknownCommand(context);
  // Compose finds its files itself.
  if (command !== 'version') includeWhole('.', context);
};

function unknownCommand(context: Context): Unsafe {
  return new Unsafe(
    `this docker command can act outside the swarm, such as on a registry: run it before the test, or ${onMachine(context)}`,
  );
}

/** The safe options. runner/stand-ins.sh has its own list of the options that take a value. */
const curlOptions = `s,silent S,show-error f,fail fail-with-body i,include I,head k,insecure L,location v,verbose N,no-buffer 4 6 compressed
  no-progress-meter retry-connrefused retry-all-errors X,request= d,data,data-raw,data-binary,json= H,header= A,user-agent= u,user=
  o,output= w,write-out= m,max-time= connect-timeout= retry= retry-delay= retry-max-time=`;

export const curl: CommandAudit = (args, context) => {
  const options = safeOptions(args, curlOptions);
  for (const path of options.values('o')) checkWrite(path, context);
  for (const url of options.operands) {
    const host = url.replace(/^https?:\/\//, '').replace(/[:/].*/s, '');
    if (
      isKnown(host) &&
      !host.includes(anyName) &&
      !['', 'localhost', '127.0.0.1', ...context.machines].includes(host)
    )
      throw new Unsafe(
        `it sends a request to ${host}, which is no machine of the swarm: use a name such as ${context.machines[0]}`,
      );
  }
};
