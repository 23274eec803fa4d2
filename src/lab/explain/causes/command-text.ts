// Describes external commands: reconstructs the command line that the operator typed, as far as its effect
// reveals it.

import { backingAt } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import type { NodeCommand } from '../../../simulation/cluster/types.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { ControlChange } from '../../../simulation/model/calls.ts';
import { quoted } from '../../base/shell-words.ts';
import { nodeUpdateText, serviceUpdateText } from '../../observe/raft/entry-command.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Facts } from '../explanation.ts';
import { quote } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { findTypedLine } from '../typed-commands.ts';

/** An actor, a sentence about it, and the raw values behind the sentence. */
export type Statement = readonly [actor: string, sentence: Message, facts?: Facts];

/** Describes an external command. Most are typed by an operator. */
export function describeCommand(record: RunRecord, { at, body, to, seq }: Event): Statement {
  switch (body.kind) {
    case 'node.write':
      return ['program', msg('programWrites', to, body.key, volumeText(record, to, body.volume))];
    case 'node.hang':
      return ['program', msg('programHangs', record.taskNameOf(body.taskId))];
    case 'node.election-timeout':
      return ['operator', msg('operatorExpiresTimeout', to)];
    case 'node.look-up':
      return ['client', msg('clientLooksUpImage', to, body.image)];
    case 'node.close-logs':
      return ['client', msg('clientClosesLogs', to)];
    case 'requests.start': {
      const { count, target } = body;
      return record.world.configOf(to).role === 'client'
        ? ['client', msg('externalClientSends', count === 1, addressOf(target))]
        : ['client', msg('clientSendsRequests', to, count === 1, addressOf(target))];
    }
    default: {
      const equivalent = commandText(record, body, seq);
      const typed = findTypedLine(record.typed, at, equivalent);
      return typed === undefined
        ? ['operator', msg('operatorRuns', quote(equivalent), to), { command: equivalent }]
        : ['operator', msg('operatorTypes', quote(typed), to), { command: typed }];
    }
  }
}

/** A volume on a file server is named with its export. */
function volumeText({ world }: RunRecord, host: string, name: string): string {
  const memory = world.stateOf(host);
  const backing = memory?.role === 'node' ? backingAt(memory, name) : undefined;
  return backing?.kind === 'share' ? `${name} (${backing.url})` : name;
}

/** The command line, as far as the command's effect reveals it. */
function commandText(record: RunRecord, body: Event['body'], seq: number): string {
  switch (body.kind) {
    case 'node.init':
      return `docker swarm init${body.forceNewCluster ? ' --force-new-cluster' : ''}`;
    case 'node.join':
      return `docker swarm join ${body.manager}:2377`;
    case 'node.leave':
      return `docker swarm leave${body.force ? ' --force' : ''}`;
    case 'node.unlock':
      return 'docker swarm unlock';
    case 'node.hand-over':
      return `lab lead ${body.successor}`;
    case 'node.kill':
      return `docker kill ${record.taskNameOf(body.taskId)}`;
    case 'node.signal':
      return `docker kill --signal ${body.signal} ${record.taskNameOf(body.taskId)}`;
    case 'node.stop':
      return `docker ${body.restart ? 'restart' : 'stop'} ${record.taskNameOf(body.taskId)}`;
    case 'node.remove-container':
      return `docker rm ${record.taskNameOf(body.taskId)}`;
    case 'node.create-container':
      return `docker create ${body.config.name ? `--name ${body.config.name}` : shortImage(body.config.image)}`;
    case 'node.start-container':
      return `docker start ${record.taskNameOf(body.taskId)}`;
    case 'node.pause-container':
      return `docker ${body.paused ? 'pause' : 'unpause'} ${record.taskNameOf(body.taskId)}`;
    case 'node.exec':
      return `docker exec ${record.taskNameOf(body.taskId)} ${body.exec.argv.map(quoted).join(' ')}`;
    case 'node.stop-daemon':
      if (body.machine) return body.restart ? 'reboot' : 'poweroff';
      return body.signal
        ? `pkill -${body.signal} dockerd`
        : `systemctl ${body.restart ? 'restart' : 'stop'} docker`;
    case 'node.logs': {
      const { kind, id } = body.request.of;
      return `docker service logs ${kind === 'task' ? record.taskNameOf(id) : record.nameOf('service', id)}`;
    }
    case 'node.pull':
      return `docker pull ${body.image}`;
    case 'node.add-image':
      return `docker build --tag ${body.name}`;
    case 'node.pushed-image':
      return `docker push ${body.reference}`;
    case 'node.tag-image':
      return `docker tag ${body.id.slice(7, 19)} ${body.reference}`;
    case 'node.untag-image':
      return `docker rmi ${body.references.join(' ')}`;
    case 'node.drop-image':
      return `docker rmi ${body.id.slice(7, 19)}`;
    case 'node.pruned':
      return `docker ${body.what} prune`;
    case 'node.call':
      return callText(record, body.call, seq);
    default:
      return body.kind;
  }
}

function callText(
  record: RunRecord,
  call: Extract<NodeCommand, { readonly kind: 'node.call' }>['call'],
  seq: number,
): string {
  switch (call.method) {
    case 'service.create':
      return `docker service create --name ${call.spec.name}`;
    case 'service.update':
      return call.rollback === undefined
        ? serviceUpdateText(record.serviceBefore(call.serviceId, seq)?.spec, call.spec)
        : `docker service rollback ${call.spec.name}`;
    case 'service.remove':
      return `docker service rm ${record.nameOf('service', call.serviceId)}`;
    case 'node.update':
      return nodeUpdateText(
        record.nodeBefore(call.nodeId, seq)?.spec,
        call.spec,
        record.nodeName(call.nodeId),
      );
    case 'node.remove':
      return `docker node rm ${record.nodeName(call.nodeId)}`;
    case 'cluster.update':
      return clusterUpdateText(call);
    case 'config.create':
    case 'secret.create':
    case 'network.create':
    case 'volume.create':
      return `docker ${call.method.replace('.', ' ')} ${call.spec.name}`;
    case 'config.remove':
      return `docker config rm ${record.nameOf('config', call.configId)}`;
    case 'secret.remove':
      return `docker secret rm ${record.nameOf('secret', call.secretId)}`;
    case 'network.remove':
      return `docker network rm ${record.nameOf('network', call.networkId)}`;
    case 'volume.update':
      return `docker volume update ${record.nameOf('volume', call.volumeId)}`;
    case 'volume.remove':
      return `docker volume rm ${record.nameOf('volume', call.volumeId)}`;
    case 'list':
    case 'get':
      return `docker ${call.kind === 'cluster' ? 'swarm' : call.kind} ${call.method === 'list' ? 'ls' : 'inspect'}`;
    default:
      return `docker ${call.method.replace('.', ' ')}`;
  }
}

type ClusterUpdate = Omit<Extract<ControlChange, { readonly method: 'cluster.update' }>, 'id'>;

/** Names the secret that is rotated, if any. Changed settings are not reconstructed. */
function clusterUpdateText({ rotate }: ClusterUpdate): string {
  const [secret] = rotate;
  if (secret === undefined) return 'docker swarm update';
  return secret === 'unlock-key'
    ? 'docker swarm unlock-key --rotate'
    : `docker swarm join-token --rotate ${secret.replace('-token', '')}`;
}

/** Formats a request target like `db` or `worker1:8080`. */
export function addressOf(target: Target): string {
  const site = target.http?.site;
  // A machine's name or IP address is no site.
  if (site !== undefined && /\.[a-z]/.test(site.host)) return `${site.host}:${site.port}`;
  if (target.kind === 'port') return `${target.host}:${target.port}`;
  return target.port === 80 ? target.to : `${target.to}:${target.port}`;
}
