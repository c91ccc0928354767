import { cancelExchangeServicePack, installExchangeServicePack } from './install-exchange-service-pack.ts';
import { cancelVirtualServerUpgrade, upgradeVirtualServer } from './upgrade-virtual-server.ts';

/** The commands that update nodes and virtual servers to a newer Exchange version. */
export const exchangeUpdateCommands = {
  upgradeVirtualServer,
  cancelVirtualServerUpgrade,
  installExchangeServicePack,
  cancelExchangeServicePack,
};
