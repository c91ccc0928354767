// The members of the real types. Reading a name that is not listed here returns null, as it does in PowerShell.
import { CUSTOM_OBJECT } from './values.ts';

const everyObject = `PSObject PSBase PSAdapted PSExtended PSTypeNames RunspaceId PSShowComputerName Equals
  GetHashCode GetType ToString`;
const primitive =
  'CompareTo GetTypeCode To(?:Boolean|S?Byte|Char|DateTime|Decimal|Double|Single|Type|U?Int\\d+)';
const collection = `Add Clear Clone Contains CopyTo GetEnumerator Remove Item IsFixedSize IsReadOnly IsSynchronized
  SyncRoot`;
const list = `${collection} IndexOf Insert RemoveAt`;
const growingList = `${list} Capacity \\w+Range BinarySearch LastIndexOf Reverse Sort ToArray Trim\\w+`;
const clusterObject = 'Cluster Description Id Name Dispose';
const cimInstance = `Cim\\w+ Caption Description ElementName InstanceID InstallDate Name Status StatusDescriptions
  \\w+Status HealthState Enabled(?:Default|State) OtherEnabledState \\w*RequestedStates? TimeOfLastStateChange
  TransitioningToState \\w*CreationClassName SystemName`;
const wmiObject = `__\\w+ PSComputerName PSStatus Scope Path Options ClassPath Properties SystemProperties
  Qualifiers Site Container ConvertFromDateTime ConvertToDateTime`;
const fileSystemInfo = `PS\\w+ Attributes BaseName \\w+Time(?:Utc)? Exists Extension LinkType Mode Target Create
  Delete MoveTo Refresh`;

/** Each word is a regular expression. The members that are simulated need not be listed. */
const membersByType: Readonly<Record<string, string>> = {
  [CUSTOM_OBJECT]: '',
  Boolean: primitive,
  Int32: primitive,
  Double: primitive,
  Enum: `${primitive} HasFlag`,
  String: `${primitive} Chars Clone CopyTo GetEnumerator \\w*IndexOfAny Insert IsNormalized Normalize Remove
    To\\w+Invariant`,
  DateTime: `${primitive} Add\\w* DayOfYear DisplayHint IsDaylightSavingTime Kind Ticks TimeOfDay To\\w+`,
  TimeSpan: 'Add CompareTo Duration Negate Subtract Ticks',
  Hashtable: collection,
  'Object[]': `${list} LongLength Rank Get\\w* Set\\w*`,
  ArrayList: growingList,
  List: `${growingList} Exists Find\\w*`,
  DictionaryEntry: '',
  Version: 'Build Revision MajorRevision MinorRevision Clone CompareTo',
  PathInfo: 'Drive Provider ProviderPath',
  ErrorRecord: `CategoryInfo ErrorDetails FullyQualifiedErrorId InvocationInfo PipelineIterationInfo
    PSMessageDetails ScriptStackTrace TargetObject WriteErrorStream`,
  GroupInfo: 'Group Values',
  GenericMeasureInfo: '',
  MemberDefinition: 'Definition',
  CmdletInfo: `CommandType DefaultParameterSet Definition DLL Help\\w+ ImplementingType Module\\w* Noun Options
    OutputType Parameter\\w+ PSSnapIn RemotingCapability Source Verb Version Visibility`,
  MatchInfo: 'Context Filename IgnoreCase Matches Pattern RelativePath',
  FileInfo: `${fileSystemInfo} CopyTo Directory DirectoryName IsReadOnly Length Open\\w* VersionInfo`,
  DirectoryInfo: `${fileSystemInfo} Get\\w+ Parent Root`,
  ServiceController: `Can\\w+ Close Container Continue DependentServices Pause Refresh RequiredServices Service\\w+
    Site Start Stop WaitForStatus`,
  EventLogRecord: `\\w*ActivityId Bookmark ContainerLog FormatDescription Keywords\\w* MatchedQueryIds Opcode\\w*
    ProcessId Properties ProviderId Qualifiers RecordId Task\\w* ThreadId ToXml UserId Version`,
  QuickFixEngineering: `${wmiObject} Caption CSName FixComments Install\\w+ Name ServicePackInEffect Status`,
  PingStatus: `${wmiObject} BufferSize IPV6Address NoFragmentation PrimaryAddressResolutionStatus Protocol\\w+
    RecordRoute Reply\\w+ Re(?:solve|sponse)\\w+ RouteRecord\\w* SourceRoute\\w* Time\\w+ TypeofService`,
  TestNetConnectionResult: `AllNameResolutionResults BasicNameResolution Detailed DNSOnlyRecords Interface\\w+
    IsAdmin LLMNRNetbiosRecords MatchingIPsecRules NameResolutionSucceeded Net\\w+ PingReplyDetails
    ResolvedAddresses SourceAddress TcpClientSocket TraceRoute`,
  SmbShare: `Cim\\w+ AvailabilityType CachingMode CATimeout CompressData ConcurrentUserLimit ContinuouslyAvailable
    CurrentUsers EncryptData FolderEnumerationMode IdentityRemoting Infrastructure IsolatedTransport LeasingMode
    PresetPathAcl Scoped SecurityDescriptor ShadowCopy ShareState ShareType SmbInstance Special Temporary Volume`,
  SmbShareAccessControlEntry: 'Cim\\w+ ScopeName',
  NetAdapter: `${cimInstance} \\w*Speed \\w*MaximumTransmissionUnit AdditionalAvailability AdminLocked AutoSense
    Availability ComponentID ConnectorPresent Device\\w+ Driver\\w+ \\w+DriverVersion \\w*Interface\\w* Error\\w+
    FullDuplex Hidden \\w*Identifying\\w+ if\\w+ IMFilter LastErrorCode Link\\w+ MaxQuiesceTime \\w*Media\\w+ MtuSize
    Ndis\\w+ Net\\w+ NotUserRemovable Other\\w+ PermanentAddress PnPDeviceID Port\\w+ \\w*Power\\w+ PromiscuousMode
    State UsageRestriction Virtual VlanID`,
  NetIPAddress: `${cimInstance} Address\\w* ifIndex IPv[46]Address IPVersionSupport NameFormat OtherTypeDescription
    \\w+Lifetime \\w+Origin Protocol\\w+ SkipAsSource Store SubnetMask Type`,
  Cluster: `${clusterObject} AddEvictDelay AdministrativeAccessPoint Auto(?:AssignNodeSite|Balancer\\w+)
    BackupInProgress BlockCacheSize ClusSvc\\w+ Cluster(?:EnforcedAntiAffinity|FunctionalLevel|GroupWaitDelay)
    Cluster(?:LogLevel|LogSize|UpgradeVersion) Cross(?:Site|Subnet)(?:Delay|Threshold) Csv\\w+
    DatabaseReadWriteMode DefaultNetworkRole Detect\\w+ DpcWatchdog\\w+ DrainOnShutdown DumpPolicy Enable\\w+
    GroupDependencyTimeout HangRecoveryAction IgnorePersistentStateOnStartup LogResourceControls
    LowerQuorumPriorityNodeId Maximum\\w+ MessageBufferLength Minimum\\w+Priority NetftIPSecEnabled PlacementOptions
    PlumbAllCrossSubnetRoutes PreferredSite PreventQuorum QuorumArbitrationTimeMax RecentEventsResetTime
    RequestReplyTimeout Resiliency\\w+ RolloutAudience RouteHistoryLength S2D\\w+ SecurityLevel\\w* SharedVolume\\w+
    \\w*SMBBandwidthLimit\\w* ShutdownTimeoutInMinutes UseClientAccessNetworksForSharedVolumes UseRdmaForStorage
    WitnessDatabaseWriteTimeout WitnessRestartInterval \\w*Wpr\\w+`,
  ClusterNode: `${clusterObject} BuildNumber CSDVersion DetectedCloudPlatform DrainTarget FaultDomain MajorVersion
    Manufacturer MinorVersion Model NeedsPreventQuorum NodeHighestVersion NodeInstanceID NodeLowestVersion
    SerialNumber UniqueID`,
  ClusterGroup: `${clusterObject} ColdStartSetting DefaultOwner FaultDomain LockedFromMoving
    PlacementOptions PreferredSite ResiliencyPeriod StatusInformation UpdateDomain`,
  ClusterResource: `${clusterObject} Characteristics DeadlockTimeout EmbeddedFailureAction IsCoreResource
    Is\\w+ClassResource LastOperationStatusCode MonitorProcessId ResourceSpecific\\w+ RestartDelay
    StatusInformation`,
  ClusterResourceType: `${clusterObject} AdminExtensions Characteristics DeadlockTimeout Dump\\w+
    EnabledEventLogs MaximumMonitors PendingTimeout Wpr\\w+`,
  ClusterResourceDependency: '',
  ClusterRegistryCheckpoint: '',
  ClusterParameter: '',
  ClusterNetwork: `${clusterObject} AutoMetric Ipv[46](?:Addresses|PrefixLengths) Metric`,
  ClusterNetworkInterface: `${clusterObject} Adapter AdapterId DhcpEnabled Ipv[46]Addresses`,
  ClusterQuorumSettings: '',
  ClusterOwnerNodeList: '',
  ClusterDiskInfo: 'Id Partitions',
};

const patternsByType = new Map(
  Object.entries(membersByType).map(([type, members]) => [
    type,
    new RegExp(`^(?:${`${everyObject} ${members}`.trim().replaceAll(/\s+/g, '|')})$`, 'i'),
  ]),
);

/** Whether the real type can have this member. A type that is not listed, such as an exception, can have any. */
export const mayHaveMember = (type: string, name: string): boolean =>
  patternsByType.get(type)?.test(name.slice(0, 100)) ?? true;
