// Mends everything that was broken: machines, the network, clocks, disks, firewalls, the registry. What operators asked for stays, such as a drain.

import type { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import type { Intervention } from '../sim/event.ts';
import type { Fault } from '../sim/fault.ts';
import { defaultSyncLatency } from '../sim/host.ts';
import { localNetwork } from '../sim/network.ts';

export function mend(swarm: Swarm): void {
  const mends = new Map<string, Fault | undefined>();
  for (const { input } of swarm.world.journal) {
    if (input.kind === 'fault') for (const [what, fault] of mendsOf(input.fault)) mends.set(what, fault);
  }
  const { world } = swarm;
  for (const fault of mends.values()) {
    if (fault === undefined) continue;
    if (fault.kind === 'restart' && world.isUp(fault.host)) continue;
    if (fault.kind === 'resume' && !world.isPaused(fault.host)) continue;
    swarm.fault(fault);
  }
  if (swarm.isRegistryDown) swarm.setRegistryDown(false);
}

/** What undoes a fault, by what it has broken; nothing for what the fault itself has mended. */
function mendsOf(
  fault: Intervention<SwarmTypes>,
): readonly (readonly [what: string, mend: Fault | undefined])[] {
  switch (fault.kind) {
    case 'crash':
    case 'stop':
      return [[`power/${fault.host}`, { kind: 'restart', host: fault.host }]];
    case 'pause':
      return [[`frozen/${fault.host}`, { kind: 'resume', host: fault.host }]];
    case 'clock': {
      const right = { kind: 'clock', host: fault.host, ratePpm: 1_000_000, offset: 0 } as const;
      return [[`clock/${fault.host}`, fault.ratePpm === right.ratePpm ? undefined : right]];
    }
    case 'slow-disk': {
      const usual = { kind: 'slow-disk', host: fault.host, syncLatency: defaultSyncLatency } as const;
      return [[`disk/${fault.host}`, fault.syncLatency === defaultSyncLatency ? undefined : usual]];
    }
    case 'cut':
    case 'partition':
      return [['cuts', { kind: 'heal' }]];
    case 'heal':
      return [['cuts', undefined]];
    case 'close':
      return [[`port/${fault.host}/${fault.port}`, { kind: 'open', host: fault.host, port: fault.port }]];
    case 'open':
      return [[`port/${fault.host}/${fault.port}`, undefined]];
    case 'link': {
      const { from, to, settings } = fault;
      // The largest packet there is passes everywhere.
      const usual = { ...localNetwork(), ...(settings.mtu !== undefined && { mtu: 65_535 }) };
      return [[`link/${from.join()}/${to.join()}`, { kind: 'link', from, to, settings: usual }]];
    }
    default:
      return [];
  }
}
