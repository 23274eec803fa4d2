// What the checks of one front end have found.

/** In place of a check: why a kind of claim can have none. */
export interface Unchecked {
  readonly unchecked: string;
}

export class Findings {
  /** How many claims of each kind were checked. */
  readonly checked = new Map<string, number>();
  readonly falseClaims: string[] = [];
  /** Whether one of them is false in a way that no sample may have, such as a harmful fix. */
  isGrave = false;
  /** Set if something went wrong in the run, and nothing says why. */
  silence: string | undefined;

  /** @param whyFalse is recorded unless the claim is true */
  check(kind: string, isTrue: boolean, whyFalse: string): void {
    this.count(kind);
    if (!isTrue) this.falseClaims.push(`${kind}: ${whyFalse}`);
  }

  /** As `check`, for a claim that must never be false. */
  checkGrave(kind: string, isTrue: boolean, whyFalse: string): void {
    this.check(kind, isTrue, whyFalse);
    this.isGrave ||= !isTrue;
  }

  count(kind: string): void {
    this.checked.set(kind, (this.checked.get(kind) ?? 0) + 1);
  }
}
