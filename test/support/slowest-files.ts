// A reporter that lists the CPU time of every test file (cpu-time.ts), the longest first.

import process from 'node:process';
import type { Reporter, TestModule } from 'vitest/node';

export default class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      const cpu = module.meta().cpuSeconds ?? 0;
      return { name: module.relativeModuleId, cpu, wall: (collectDuration + duration) / 1000 };
    });
    const total = files.reduce((sum, { cpu }) => sum + cpu, 0);
    const column = (seconds: number): string => `${seconds.toFixed(1).padStart(6)} s`;
    const lines = files
      .sort((a, b) => b.cpu - a.cpu)
      .map(({ name, cpu, wall }) => `${column(cpu)} of CPU, ${column(wall)}  ${name}\n`);
    process.stdout.write(`The test files took ${total.toFixed(0)} s of CPU:\n${lines.join('')}`);
  }
}
