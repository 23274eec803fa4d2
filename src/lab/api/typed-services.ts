import type { Feature } from '../session/features.ts';

/** The services that `lab.service.create` has created. Their fixes are printed as its options. */
export class TypedServices implements Feature {
  readonly names = new Set<string>();

  continueFrom(original: TypedServices): void {
    for (const name of original.names) this.names.add(name);
  }
}
