import type { ComputerNode, UserRight } from '#domain';
import {
  domainAdministratorGroupsOf,
  exceedsKerberosSkew,
  exchangeGroups,
  findAccountByName,
  hasExchangeGroupToken,
  hasUserRight,
  isLocalAccountName,
  isLocalAdministrator,
  isRightDefinedByPolicy,
  listExchangeGroupMembers,
  listPolicyRightHolders,
  listUserRightHolders,
  localAdministratorsGroup,
  loggedOnUser,
  normalizePrincipalName,
  qualifiedLocalAdminName,
  qualifiedUserName,
  sameName,
  simulatedUserRights,
} from '#domain/selectors';
import { getControllerHostName, locateController } from '../network/domain-controller.ts';
import type { Program, ProgramCall, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, systemLine } from '../responses.ts';
import { findServer } from './remote-server.ts';
import { asksForHelp, parseSwitches } from './switches.ts';

interface Report extends ProgramCall {
  readonly node: ComputerNode;
  readonly isVerbose: boolean;
}

/** Simulates `gpresult [/s server] [/user name] [/scope user | computer] [/v | /z]`. */
export const gpresult: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.gpresult')]);
  const invalid = (word: string) =>
    outputResponse([systemLine('invalidArgument', { word, program: 'GPRESULT' })], 1);
  const switches = parseSwitches(call.words, ['v', 'z'], ['s', 'user', 'scope']);
  if (typeof switches === 'string') return invalid(switches);
  const scope = switches.get('scope')?.[0]?.toLowerCase();
  if (scope !== undefined && scope !== 'user' && scope !== 'computer') return invalid(scope);
  const node = findServer(call, switches.get('s')?.[0]);
  if (node === undefined) return outputResponse([messageLine('error.e1722')], 1);
  const { world } = call;
  const localAdmin = qualifiedLocalAdminName(node);
  const user = normalizePrincipalName(world, switches.get('user')?.[0] ?? loggedOnUser(node) ?? localAdmin);
  const isDomainUser = node.domain !== null && findAccountByName(world, user) !== undefined;
  if (!isDomainUser && !sameName(user, localAdmin))
    return outputResponse([systemLine('gpresult.noData', { user })], 1);
  const report = { ...call, node, isVerbose: switches.has('v') || switches.has('z') };
  return outputResponse([
    systemLine('gpresult.heading', { user: qualifiedUserName(world, user), node: node.name }),
    ...(scope === 'user' ? [] : computerSettings(report)),
    ...(scope === 'computer' ? [] : userSettings(report, user)),
    ...(report.isVerbose ? [] : [blankLine, systemLine('gpresult.seeVerbose')]),
  ]);
};

const listItem = (name: string): PromptOutputItem => systemLine('gpresult.item', { name });
const nameOfRight = ({ reader }: Report, right: UserRight): string =>
  reader.text(`values:userRight.${right}`, {});

/** Group Policy needs a domain controller and Kerberos (F-27, F-31). */
function policySource({ world, node }: Report): PromptOutputItem {
  if (node.domain === null) return systemLine('gpresult.localOnly');
  const controller = locateController(world, node);
  if (controller === undefined) return systemLine('gpresult.notApplied', { code: 1355 });
  if (exceedsKerberosSkew(node)) return systemLine('gpresult.notApplied', { code: 1398 });
  return systemLine('gpresult.appliedFrom', { server: getControllerHostName(world, controller) });
}

/** Names the policy that defines a right, and shows whether the server still has to apply it (O-19). */
function rightSource({ world, node }: Report, right: UserRight): readonly PromptOutputItem[] {
  if (node.domain === null || !isRightDefinedByPolicy(world, right)) return [];
  const isApplied =
    listPolicyRightHolders(world, 'nodes', right).toSorted().join() ===
    listUserRightHolders(world, node, right).toSorted().join();
  return [systemLine(isApplied ? 'gpresult.fromPolicy' : 'gpresult.policyPending')];
}

/** Lists the policies and the computer's groups. A new membership needs a restart (O-31). */
function domainSettings({ world, node }: Report): readonly PromptOutputItem[] {
  if (node.domain === null) return [];
  const [servers, enterprise] = exchangeGroups;
  const own = hasExchangeGroupToken(world, node.id) ? [node.name, servers] : [node.name];
  const isNested = listExchangeGroupMembers(world, enterprise).some((member) => own.includes(member));
  return [
    blankLine,
    systemLine('gpresult.policies'),
    blankLine,
    systemLine('gpresult.computerGroups'),
    ...[...own.slice(1), ...(isNested ? [enterprise] : [])].map(listItem),
  ];
}

function computerSettings(report: Report): readonly PromptOutputItem[] {
  const { world, node, reader } = report;
  const rights = simulatedUserRights.flatMap((right) => {
    const holders = listUserRightHolders(world, node, right);
    return [
      listItem(nameOfRight(report, right)),
      ...rightSource(report, right),
      ...(holders.length === 0 ? [reader.text('prompt-system:notApplicable', {})] : holders).map((name) =>
        systemLine('gpresult.holder', { name }),
      ),
    ];
  });
  return [
    blankLine,
    systemLine('gpresult.computer'),
    policySource(report),
    ...domainSettings(report),
    ...(report.isVerbose ? [blankLine, systemLine('gpresult.rights'), ...rights] : []),
  ];
}

function userSettings(report: Report, user: string): readonly PromptOutputItem[] {
  const { world, node } = report;
  const account = isLocalAccountName(user) ? undefined : findAccountByName(world, user);
  const rights = simulatedUserRights.filter((right) => hasUserRight(world, node, right, user));
  const privileges = rights.map((right) => listItem(nameOfRight(report, right)));
  return [
    blankLine,
    systemLine('gpresult.user'),
    ...(isLocalAdministrator(world, node, user)
      ? [systemLine('gpresult.builtIn', { group: localAdministratorsGroup })]
      : []),
    ...(account === undefined
      ? []
      : [systemLine('gpresult.domainUsers'), ...domainAdministratorGroupsOf(account).map(listItem)]),
    ...(report.isVerbose ? [blankLine, systemLine('gpresult.privileges'), ...privileges] : []),
  ];
}
