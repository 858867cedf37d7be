// Prints what each entry of an npm package exports, by its types: a line per name, member, value of
// a union, and number of arguments that a function takes.
//
//   node typescript_exports.mjs FOLDER_WITH_TYPESCRIPT PACKAGE

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const [tools, folder] = process.argv.slice(2)
const ts = createRequire(join(tools, 'package.json'))('typescript')
const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const entries = Object.entries(exports)
  .map(([entry, it]) => [join('copartition', entry), (it.require?.types ?? it.types) || ''])
  .filter(([, types]) => types)
const program = ts.createProgram(
  entries.map(([, types]) => join(folder, types)),
  { strict: true, target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.Node16, types: [] },
)
const checker = program.getTypeChecker()

const isOurs = (it) => it.declarations?.[0]?.getSourceFile().fileName.startsWith(folder)

function printCalls(path, type) {
  for (const signature of [...type.getCallSignatures(), ...type.getConstructSignatures()]) {
    for (let count = signature.minArgumentCount; count <= signature.parameters.length; count++) {
      console.log(`${path}(${count} arguments)`)
    }
  }
}

function printMembers(path, type) {
  if (type.isUnion()) {
    for (const it of type.types) if (it.isStringLiteral()) console.log(`${path} '${it.value}'`)
    return
  }
  for (const member of type.getProperties().filter(isOurs)) {
    console.log(`${path}.${member.name}`)
    printCalls(`${path}.${member.name}`, checker.getTypeOfSymbol(member))
  }
}

function printExports(prefix, module) {
  for (const exported of checker.getExportsOfModule(module)) {
    const isAlias = exported.flags & ts.SymbolFlags.Alias
    const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported
    const path = `${prefix}${exported.name}`
    const is = (kind) => symbol.flags & ts.SymbolFlags[kind]
    console.log(path)
    if (is('Namespace')) printExports(`${path}.`, symbol)
    if (is('Value')) printCalls(path, checker.getTypeOfSymbol(symbol))
    if (is('Type')) printMembers(path, checker.getDeclaredTypeOfSymbol(symbol))
  }
}

for (const [entry, types] of entries) {
  printExports(`${entry} `, checker.getSymbolAtLocation(program.getSourceFile(join(folder, types))))
}
