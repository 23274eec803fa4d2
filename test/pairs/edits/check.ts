// Makes a script or a scenario wait before a check.

/** A statement with `lab expect` or `lab.expect`, and its condition. */
const check = /(?<=^|; )[^;\n]*?\blab[. ]expect[ (]([^;|&\n)#]*)/gm;

/** Each check of the condition gets the wait, which returns at once where the check has held. */
export function withWait(program: string, condition: string, wait: string): string {
  const edited = program.replace(check, (statement, written: string) =>
    written.replace(/['"]/g, '').trim() === condition ? `${wait}\n${statement}` : statement,
  );
  if (edited === program) throw new Error(`the script does not check "${condition}"`);
  return edited;
}
