// Compares a quantity that is only known to lie in a range, such as the number of containers while some are starting.

export type Comparison = '>=' | '<=' | '>' | '<' | '=';

/** Whether every value from `least` to `most` compares so with `wanted`. */
export function isCertain(comparison: Comparison, least: number, most: number, wanted: number): boolean {
  switch (comparison) {
    case '>=':
      return least >= wanted;
    case '>':
      return least > wanted;
    case '<=':
      return most <= wanted;
    case '<':
      return most < wanted;
    case '=':
      return least >= wanted && most <= wanted;
  }
}

/** Whether some value from `least` to `most` compares so with `wanted`. */
export function isPossible(comparison: Comparison, least: number, most: number, wanted: number): boolean {
  return isCertain(comparison, most, least, wanted);
}
