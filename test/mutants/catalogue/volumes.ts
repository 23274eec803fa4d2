// Mutants of cluster volumes: scheduler, volume manager, volume enforcer, agents.

import type { Mutant } from '../mutant.ts';

const scheduler = 'src/simulation/manager/scheduler/volumes.ts';

export const volumes: readonly Mutant[] = [
  {
    id: 'S-111',
    title: 'a volume for one node is used on several',
    file: scheduler,
    anchor: "if (scope === 'single' && users.some(({ nodeId }) => nodeId !== node.id)) return false;",
    replacement: '',
  },
  {
    id: 'S-112',
    title: "tasks in one batch ignore each other's volume reservations",
    file: scheduler,
    anchor: 'reserveVolumes(demand.volumes, { ...task, nodeId: node.id, volumes: chosen.attachments });',
    replacement: '',
  },
  {
    id: 'S-113',
    title: 'readers of a volume count as writers',
    file: scheduler,
    anchor: "if (sharing === 'onewriter' && !readOnly && users.some((use) => !use.readOnly)) return false;",
    replacement: "if (sharing === 'onewriter' && users.length > 0) return false;",
  },
  {
    id: 'S-114',
    title: 'a volume is used on nodes that cannot reach it',
    file: scheduler,
    anchor: 'return isWithin(topology, volume.accessible ?? []);',
    replacement: 'return isWithin(topology, (volume.accessible ?? []).slice(0, 0));',
  },
  {
    id: 'S-115',
    title: 'a volume stays reserved after its task ends',
    file: 'src/simulation/manager/scheduler/state.ts',
    anchor: 'releaseVolumes(state.volumes, taskId);',
    replacement: '',
  },
  {
    id: 'S-116',
    title: 'a decision is committed without rechecking its volumes',
    file: scheduler,
    anchor:
      "if (attachments.some(({ volumeId }) => tx.get('volume', volumeId)?.spec.availability !== 'active')) {",
    replacement: "if (attachments.some(({ volumeId }) => tx.get('volume', volumeId) === undefined)) {",
  },
  {
    id: 'S-117',
    title: 'a volume is unpublished from all nodes when one releases it',
    file: scheduler,
    anchor:
      "if (status.state === 'published' && !used.has(status.nodeId)) status.state = 'pending-node-unpublish';",
    replacement: "if (status.state === 'published') status.state = 'pending-node-unpublish';",
  },
  {
    id: 'S-118',
    title: 'a container starts before its volume is ready',
    file: 'src/simulation/agent/volumes.ts',
    anchor: "return volumes.every(({ volumeId }) => state.volumes.get(volumeId)?.phase === 'ready');",
    replacement: 'return volumes.every(({ volumeId }) => state.volumes.get(volumeId) !== null);',
  },
  {
    id: 'S-119',
    title: 'a node does not report that it released a volume',
    file: 'src/simulation/agent/volumes.ts',
    anchor: 'state.volumes.delete(volumeId);\n  state.unpublished.add(volumeId);',
    replacement: 'state.volumes.delete(volumeId);',
  },
  {
    id: 'S-120',
    title: 'a volume that is in use can be removed',
    file: 'src/simulation/manager/control/volume.ts',
    anchor: 'if (volume.publish.length > 0) throw',
    replacement: 'if (volume.publish.length > 99) throw',
    caughtIn: 'test/simulation/manager/volumes/volumes.test.ts',
  },
  {
    id: 'S-121',
    title: 'a paused volume loses its tasks',
    file: 'src/simulation/manager/volumes/enforcer.ts',
    anchor: "if (spec.availability === 'drain') state.drained.add(id);",
    replacement: "if (spec.availability !== 'active') state.drained.add(id);",
  },
  {
    id: 'S-122',
    title: 'draining a volume also affects finished tasks',
    file: 'src/simulation/manager/volumes/enforcer.ts',
    anchor: 'if (desiredState > TaskState.Complete || status.state >= TaskState.Complete) continue;',
    replacement: 'if (desiredState > TaskState.Complete) continue;',
  },
];
