import type { Feature } from '../session/features.ts';

/** Records which services `lab.service.create` created, so that their fixes are printed as options of that method. */
export class TypedServices implements Feature {
  readonly names = new Set<string>();

  continueFrom(original: TypedServices): void {
    for (const name of original.names) this.names.add(name);
  }
}
