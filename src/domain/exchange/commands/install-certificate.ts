import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { canReachDomainController } from '../../windows/network.ts';

/** The command to install an SSL certificate on the default website of `node` (E-75). */
export interface InstallCertificate {
  readonly type: 'installCertificate';
  readonly node: string;
}

/**
 * Requests a web server certificate from the domain's certification authority and installs it on one node's
 * default website. Other nodes are not affected (E-75).
 */
export const installCertificate: CommandSpec<InstallCertificate> = {
  type: 'installCertificate',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => {
        const computer = getNodeByName(world, node);
        return (
          rejectIf(!computer.windowsComponents.includes('www'), 'certificate.noWebSite', { node }) ??
          rejectIf(computer.webCertificate === true, 'certificate.there', { node }) ??
          rejectIf(!canReachDomainController(world, computer.id), 'directory.unreachable')
        );
      },
    ]),
  execute(tx, { node: name }) {
    const { id, name: node } = getNodeByName(tx.world, name);
    tx.patch('node', id, { webCertificate: true });
    tx.emit('certificate.installed', id, { node });
  },
};
