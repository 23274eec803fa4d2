// `npm run mutants`: injects bugs one at a time, and reports which are caught by the tests or by a campaign
// of `swarmlab check`. See docs/dev/mutants.md.

import { readCaughtBy, withCatches, writeCaughtBy } from './caught-by.ts';
import { MutantCampaign } from './checked.ts';
import equivalent from './equivalent.json' with { type: 'json' };
import { checkAnchors, type Mutant } from './mutant.ts';
import { type Options, readOptions, usage } from './options.ts';
import {
  catalogueTable,
  type Equivalents,
  isCaught,
  type Result,
  resultText,
  reviewText,
  summaryTable,
} from './report.ts';
import { readSeeds, withSeeds, writeSeeds } from './seeds.ts';
import { MutantTests } from './suite.ts';
import { catalogueTests, generatedTests } from './tests.ts';

/** The mutants that `swarmlab check` has found before, with their seeds. */
const known = readSeeds();

/** The limit for the commands in a shrunk counterexample. */
const maxLines = 12;

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Prints each result as it comes. After an error, it waits for the mutants in progress. */
async function measure({
  name,
  catalogue,
  mutants,
  check,
  seeds,
  shrinks,
  jobs,
}: Options): Promise<Result[]> {
  const isGenerated = name === 'generated';
  const testsOf = isGenerated ? generatedTests : catalogueTests;
  const tests = check ? undefined : new MutantTests(catalogue);
  const campaign = check || isGenerated ? new MutantCampaign(catalogue, { seeds, shrinks }) : undefined;
  const results: Result[] = [];
  const waiting: Mutant[] = [...mutants];
  const errors: unknown[] = [];
  const work = async (): Promise<void> => {
    for (
      let mutant = waiting.shift();
      mutant !== undefined && errors.length === 0;
      mutant = waiting.shift()
    ) {
      const result = {
        mutant,
        ...(campaign && { campaign: await campaign.check(mutant, known.get(mutant.id)) }),
        ...(tests && { tests: await tests.test(mutant, testsOf(mutant)) }),
      };
      print(resultText(result));
      results.push(result);
    }
  };
  await Promise.all(Array.from({ length: jobs }, () => work().catch((error) => errors.push(error))));
  await campaign?.close();
  if (errors.length > 0) throw errors[0];
  for (const seed of new Set(results.flatMap((result) => result.campaign?.skipped ?? [])))
    print(
      `warning: seed ${seed} fails without a mutant and was skipped: run swarmlab self-test --seeds ${seed}`,
    );
  return results;
}

/** @returns false if a mutant that is listed as equivalent was caught */
function reportGenerated({ catalogue }: Options, results: readonly Result[]): boolean {
  const equivalents: Equivalents = new Map(Object.entries<string>(equivalent.mutants));
  const table = summaryTable(results, equivalents);
  const caption = `${results.length} of ${catalogue.length} mutants`;
  print(`\n${reviewText(results, equivalents)}${table}\n\n${caption}`);
  const mislabelled = results.filter((result) => isCaught(result) && equivalents.has(result.mutant.id));
  for (const { mutant } of mislabelled) print(`${mutant.id} was caught: remove it from equivalent.json`);
  return mislabelled.length === 0;
}

/** @returns whether every mutant that must be caught was caught */
function reportCatalogue({ check, write }: Options, results: readonly Result[]): boolean {
  const caught = results.filter(isCaught).length;
  print(`${caught} caught, ${results.length - caught} survived`);
  if (write && !check) writeCaughtBy(withCatches(readCaughtBy(), results));
  if (write && check) writeSeeds(withSeeds(readSeeds(), results));
  if (!check) return caught === results.length;
  return results.every(({ mutant: { id }, campaign }) => {
    if (campaign?.failure === undefined) return !known.has(id);
    const { seed, lines = 0 } = campaign.failure;
    // Any change to the generators can move a seed, and another run has another counterexample.
    const hasMoved = !write && seed !== known.get(id);
    if (lines > maxLines) print(`${id}: the counterexample has more than ${maxLines} lines`);
    return lines <= maxLines || hasMoved;
  });
}

try {
  const options = readOptions(process.argv.slice(2), (id) => known.has(id));
  checkAnchors(options.catalogue);
  const report = options.name === 'generated' ? reportGenerated : reportCatalogue;
  if (options.list) print(catalogueTable(options.mutants, readCaughtBy(), known));
  else process.exitCode = report(options, await measure(options)) ? 0 : 1;
} catch (error) {
  print(`${error instanceof Error ? error.message : error}\nusage: ${usage}`);
  process.exitCode = 1;
}
