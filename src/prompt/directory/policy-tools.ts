import { getControllerName, hasExchangeAuditingRight, listDomainControllers } from '#domain/selectors';
import { SITE_NAME } from '../network/domain-controller.ts';
import { findRespondingController } from '../programs/remote-server.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program } from '../prompt-types.ts';
import { blankLine, commandResponse, outputResponse, systemErrorResponse, systemLine } from '../responses.ts';
import { findDirectoryError } from './connection.ts';

/** Simulates `gpupdate [/target:computer] [/force] [/wait:n]`, which applies Group Policy now (O-19). */
export const gpupdate: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.gpupdate')]);
  const word = call.words.find((one) => !/^[/-](force|target:(computer|user)|wait:-?\d+)$/i.test(one));
  if (word !== undefined)
    return outputResponse([systemLine('invalidArgument', { word, program: 'GPUPDATE' })], 87);
  const opening = [systemLine('gpupdate.refreshing'), blankLine];
  const error = findDirectoryError(call);
  if (error !== null) return { ...systemErrorResponse(error), opening };
  // The policies contain only computer settings.
  if (call.words.some((one) => /:user$/i.test(one)))
    return { opening, output: [systemLine('gpupdate.userDone')] };
  return commandResponse({
    commands: [{ type: 'refreshGroupPolicy', node: call.at.node }],
    opening,
    getOutput: () => [systemLine('gpupdate.computerDone')],
  });
};

/** Simulates policytest.exe, which checks Exchange's auditing right on each domain controller (O-35). */
export const policytest: Program = (call) => {
  const { world, words } = call;
  if (words.length > 0) return outputResponse([systemLine('help.policytest')], asksForHelp(call) ? 0 : 87);
  const error = findDirectoryError(call);
  if (error !== null) return systemErrorResponse(error);
  const hasRight = hasExchangeAuditingRight(world);
  const result = hasRight ? 'found' : 'missing';
  return outputResponse(
    [
      systemLine('policytest.domain', {
        domain: world.directory.domain,
        netbiosName: world.directory.netbiosName,
      }),
      ...listDomainControllers(world).flatMap((one) => [
        blankLine,
        systemLine('policytest.controller', { name: getControllerName(world, one), site: SITE_NAME }),
        systemLine(
          `policytest.${findRespondingController(call, one.address) === undefined ? 'unreachable' : result}`,
        ),
      ]),
    ],
    hasRight ? 0 : 1,
  );
};
