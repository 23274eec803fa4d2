// The message type that all catalogues of translated text share: an ID with its arguments. Messages are plain data, so
// they can be sent between threads and rendered in any language later.

/** `Id` is the union of the message IDs in one catalogue. */
export interface CatalogueMessage<Id extends string> {
  readonly id: Id;
  readonly args: readonly unknown[];
}

/** Where a catalogue entry takes any string, the caller may pass a message, which is rendered first. */
type Argument<Parameter, Id extends string> = string extends Parameter
  ? CatalogueMessage<Id> | string
  : readonly string[] extends Parameter
    ? readonly (CatalogueMessage<Id> | string)[]
    : Parameter;

export type Arguments<List extends readonly unknown[], Id extends string> = {
  [Index in keyof List]: Argument<List[Index], Id>;
};
