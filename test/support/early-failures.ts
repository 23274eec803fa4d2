// A reporter for runs that take an hour. Vitest's own print why a test failed only when all tests have ended.

import process from 'node:process';
import type { Reporter, TestCase } from 'vitest/node';

export default class EarlyFailures implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const result = test.result();
    if (result.state !== 'failed') return;
    const reasons = result.errors.map(({ message, stack, diff }) =>
      [stack ?? message, diff ?? ''].join('\n'),
    );
    process.stdout.write(
      `FAILED ${test.module.relativeModuleId} > ${test.fullName}\n${reasons.join('\n')}\n`,
    );
  }
}
