import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { Button, GroupBox } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';

/** A Web site's Directory Security tab, which installs the certificate of this node (E-75). */
export function DirectorySecurityPage(props: {
  readonly world: World;
  readonly node: string;
  readonly commands: CommandRunner;
}): ReactNode {
  const { world, node, commands } = props;
  const { t } = useTranslation('consoles-esm');
  const [isConfirming, setConfirming] = useState(false);
  const command: Command = { type: 'installCertificate', node };
  const reason = getRejectionMessage(commands.query(command));
  const hasCertificate = findNodeByName(world, node)?.webCertificate === true;
  return (
    <GroupBox label={t('protocolSheet.secure')}>
      <div className="k-stack">
        <p role="status">{t(hasCertificate ? 'protocolSheet.has' : 'protocolSheet.hasNone', { node })}</p>
        <div className="k-row">
          <Button isDisabled={reason !== ''} reason={reason} onPress={() => setConfirming(true)}>
            {t('iis.certificate')}
          </Button>
        </div>
      </div>
      {isConfirming && (
        <ConfirmationBox
          kind="question"
          title={t('iis.certificateWizard')}
          onConfirm={() => commands.submit(command)}
          onClose={() => setConfirming(false)}
        >
          {t('iis.requestCertificate', { node, domain: world.directory.domain })}
        </ConfirmationBox>
      )}
    </GroupBox>
  );
}
