import ts from 'typescript';
import { type Finding, findingAt, type SourceFile, walkAst } from './source-files.ts';

const KIT_FOLDER = 'src/app/shell/controls/';
const CONTROL_TAGS = new Set(['button', 'dialog', 'input', 'select', 'textarea']);
/** Matches a class name, but not a selector, which starts with a period. */
const KIT_CLASS =
  /(?:^|\s)(app-(?:button|card|check|choice|dialog|dialog-actions|field|form|group|input|menu|menu-list|segments?))(?=\s|$)/;

/** Finds controls in `src/app` that use HTML elements or class names instead of the kit's components. */
export function findRawControls(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files) {
    if (!file.path.startsWith('src/app/') || file.path.startsWith(KIT_FOLDER)) continue;
    walkAst(file.ast, (node) => {
      const control = describeRawControl(node);
      if (control !== null) findings.push(findingAt(file, node, `replace ${control} with a kit component`));
    });
  }
  return findings;
}

function describeRawControl(node: ts.Node): string | null {
  if (ts.isJsxOpeningLikeElement(node) && ts.isIdentifier(node.tagName))
    return CONTROL_TAGS.has(node.tagName.text) ? `<${node.tagName.text}>` : null;
  if (!ts.isStringLiteral(node) && !ts.isTemplateLiteralToken(node)) return null;
  const className = KIT_CLASS.exec(node.text)?.[1];
  return className === undefined ? null : `the class ${className}`;
}
