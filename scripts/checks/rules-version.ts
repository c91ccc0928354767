import ts from 'typescript';
import { type Finding, findingAt, type SourceFile, walkAst } from './source-files.ts';

/** The migrations and the archive, which alone know that earlier rules exist. */
const EXEMPT =
  /^src\/(?:released\/|domain\/engine\/(?:migrations\.ts|version-\d+\/)|session\/migrate-save\.ts)/;
/** These files only create and copy the field. */
const WORLD_BUILDERS = /^src\/domain\/(?:engine\/(?:engine|create-world)|core\/(?:update-)?world|index)\.ts$/;
const VERSION_NAME = /(?:^|\.)(?:simVersion|base\??\.rules|\w*RULES_VERSION|oldestRules)$/;

const { SyntaxKind } = ts;
const ORDERINGS = [
  SyntaxKind.LessThanToken,
  SyntaxKind.LessThanEqualsToken,
  SyntaxKind.GreaterThanToken,
  SyntaxKind.GreaterThanEqualsToken,
];
const EQUALITIES = [SyntaxKind.EqualsEqualsEqualsToken, SyntaxKind.ExclamationEqualsEqualsToken];

const isVersion = (node: ts.Node): boolean => VERSION_NAME.test(node.getText());
const isConstant = (node: ts.Node): boolean =>
  ts.isNumericLiteral(node) || /^[A-Z_\d]+$/.test(node.getText());

/** Asking whether two versions are the same is allowed, because it singles out no release. */
function singlesOutRelease(node: ts.Node): boolean {
  if (ts.isSwitchStatement(node)) return isVersion(node.expression);
  if (!ts.isBinaryExpression(node)) return false;
  const operands = [node.left, node.right];
  const { kind } = node.operatorToken;
  return (
    operands.some(isVersion) &&
    (ORDERINGS.includes(kind) || (EQUALITIES.includes(kind) && operands.some(isConstant)))
  );
}

/** Finds tests of the rules version. The simulation must not even read it, so that it cannot store a mark of its own. */
export function findRulesVersionTests(files: readonly SourceFile[]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const file of files.filter(({ path }) => !EXEMPT.test(path))) {
    const isSimulation = file.path.startsWith('src/domain/') && !WORLD_BUILDERS.test(file.path);
    walkAst(file.ast, (node) => {
      if (isSimulation ? ts.isIdentifier(node) && node.text === 'simVersion' : singlesOutRelease(node))
        findings.push(findingAt(file, node, 'only migrations and src/released can test the rules version'));
    });
  }
  return findings;
}
