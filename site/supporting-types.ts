// Adds a module to the API reference, with every type of swarmlab that an export mentions, directly or not, and that no
// entry point exports.

import {
  type Context,
  type DeclarationReflection,
  IntrinsicType,
  LiteralType,
  makeRecursiveVisitor,
  type ReferenceType,
  type Reflection,
  ReflectionKind,
  type SomeType,
  UnionType,
} from 'typedoc';
import ts from 'typescript';

/** Only the comment of these is shown, because their members would bring in the whole simulator. */
const opaque: readonly string[] = ['SwarmWorld', 'ChosenSwarm'];

export function addSupportingTypes(context: Context): void {
  const { project, programs } = context;
  const [program] = programs;
  if (program === undefined) throw new Error('TypeDoc has read no declarations');
  context.setActiveProgram(program);
  const module = context.createDeclarationReflection(ReflectionKind.Module, undefined, undefined, 'types');
  context.finalizeDeclarationReflection(module);
  const seen = new Set<Reflection>();
  for (let fresh = Object.values(project.reflections); fresh.length > 0; ) {
    for (const reflection of fresh) {
      seen.add(reflection);
      if (reflection.isDeclaration()) hideInternals(reflection, context);
    }
    for (const mentioned of fresh.filter(({ id }) => id in project.reflections).flatMap(typesMentionedBy))
      if (isUndefined(mentioned))
        context.converter.convertSymbol(context.withScope(module), symbolOf(mentioned, program));
    fresh = Object.values(project.reflections).filter((reflection) => !seen.has(reflection));
  }
  context.setActiveProgram(undefined);
}

function isUndefined(type: ReferenceType): boolean {
  return type.package === 'swarmlab' && !type.refersToTypeParameter && type.reflection === undefined;
}

function hideInternals(declaration: DeclarationReflection, context: Context): void {
  if (opaque.includes(declaration.name)) declaration.type = new IntrinsicType('object');
  // A type shows its inherited members, so its base needs no definition.
  const bases = declaration.extendedTypes?.filter((base) => !referencesIn([base]).some(isUndefined));
  if (bases?.length) declaration.extendedTypes = bases;
  else delete declaration.extendedTypes;
  // The names of a type such as `keyof typeof records` are listed in place of the table.
  const symbol = context.getSymbolFromReflection(declaration);
  if (!symbol || !declaration.kindOf(ReflectionKind.TypeAlias) || !`${declaration.type}`.includes('typeof '))
    return;
  const type = context.checker.getDeclaredTypeOfSymbol(symbol);
  if (type.isUnion() && type.types.every((each) => each.isStringLiteral()))
    declaration.type = new UnionType(type.types.map(({ value }) => new LiteralType(value)));
}

function typesMentionedBy(reflection: Reflection): ReferenceType[] {
  if (reflection.isTypeParameter()) return referencesIn([reflection.type, reflection.default]);
  if (reflection.isDeclaration())
    return referencesIn([reflection.type, ...(reflection.implementedTypes ?? [])]);
  return reflection.isSignature() || reflection.isParameter() ? referencesIn([reflection.type]) : [];
}

function referencesIn(types: readonly (SomeType | undefined)[]): ReferenceType[] {
  const found: ReferenceType[] = [];
  const visitor = makeRecursiveVisitor({ reference: (type) => found.push(type) });
  for (const type of types) type?.visit(visitor);
  return found;
}

function symbolOf({ name, symbolId }: ReferenceType, program: ts.Program): ts.Symbol {
  const file = program.getSourceFile(symbolId?.fileName ?? '');
  const meaning = ts.SymbolFlags.Type | ts.SymbolFlags.Value;
  const symbol =
    file && program.getTypeChecker().resolveName(symbolId?.qualifiedName ?? name, file, meaning, true);
  if (symbol === undefined) throw new Error(`the declaration of ${name} was not found`);
  return symbol;
}
