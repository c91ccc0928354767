import ts from 'typescript';
import { type Finding, findingAt, isReference, type SourceFile, walkAst } from './source-files.ts';

/**
 * Finds uses of `Phaser` outside `src/rack/scene`. `phaser.d.ts` declares it as a global, so a file can use
 * it without an import that the dependency checker would detect.
 */
export function findPhaserGlobal(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files) {
    if (file.path.startsWith('src/rack/scene/')) continue;
    walkAst(file.ast, (node) => {
      if (!ts.isIdentifier(node) || node.text !== 'Phaser' || !isReference(node)) return;
      findings.push(findingAt(file, node, 'Phaser can be used only in src/rack/scene'));
    });
  }
  return findings;
}
