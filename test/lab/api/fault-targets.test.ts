// The targets of the lab object's faults, and the wait after their repair.

import { createLab, type Lab } from 'swarmlab';
import { expect, test } from 'vitest';

const faults: Readonly<Record<string, (lab: Lab, machine: string) => void>> = {
  crash: (lab, machine) => lab.crash(machine),
  pause: (lab, machine) => lab.pause(machine),
  reboot: (lab, machine) => lab.reboot(machine),
  isolate: (lab, machine) => lab.isolate(machine),
  partition: (lab, machine) => lab.partition([machine], ['manager2', 'manager3']),
  closePort: (lab, machine) => lab.closePort(machine, '2377'),
  clock: (lab, machine) => lab.clock(machine, { percent: 200 }),
  slowDisk: (lab, machine) => lab.slowDisk(machine, '1s'),
};

test.each(Object.entries(faults))('%s takes `leader` for the manager that leads', (_, inject) => {
  const [byRole, byName] = ['leader', 'manager1'].map((machine) => {
    const lab = createLab({ managers: 3, workers: 0 });
    inject(lab, machine);
    lab.wait('5s');
    return lab.finish().digest;
  });
  expect(byRole).toBe(byName);
});

test('`leader` is refused while there is none, and `kill` says what it takes', () => {
  const lab = createLab({ managers: 3, workers: 0 });
  lab.crash('leader');
  expect(() => lab.restart('leader')).toThrow('no manager is the leader now');
  expect(() => Reflect.apply(lab.kill, lab, ['manager2'])).toThrow('takes a service and a machine');
});

test('untilConverged waits for the replaced container of a machine that reconnects, but not of one that is cut off', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.service.create('web', { image: 'nginx', replicas: 2, constraints: ['node.role==worker'] });
  lab.untilConverged();
  lab.isolate('worker1');
  lab.wait('1m');
  lab.untilConverged('web', '1s');
  expect(lab.alive('web')).toHaveLength(3);
  lab.repair();
  lab.untilConverged();
  expect(lab.alive('web')).toHaveLength(2);
});
