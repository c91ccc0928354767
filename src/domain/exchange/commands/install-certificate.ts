import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { reachesDirectory } from '../../windows/network.ts';

/** `node` is the computer whose default website receives the certificate (E-75). */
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
  schema: () => nameOnly('node'),
  place: 'Exchange System Manager ▸ HTTP virtual server ▸ Properties ▸ Access',
  query: (world, { node }) =>
    judge([
      () => runningNode(world, node),
      () => {
        const computer = theNode(world, node);
        return (
          refuseIf(!computer.windowsComponents.includes('www'), 'certificate.noWebSite', { node }) ??
          refuseIf(computer.webCertificate === true, 'certificate.there', { node }) ??
          refuseIf(!reachesDirectory(world, computer.id), 'directory.unreachable')
        );
      },
    ]),
  execute(tx, { node: name }) {
    const { id, name: node } = theNode(tx.world, name);
    tx.patch('node', id, { webCertificate: true });
    tx.emit('certificate.installed', id, { node });
  },
};
