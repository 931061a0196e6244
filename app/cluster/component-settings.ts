/** The security settings of the API server, a kubelet or etcd, whichever flag, file or default they come from. */
export interface ComponentSettings {
  /** Where it serves requests without credentials. `*` stands for every path. */
  readonly anonymousPaths: readonly string[];
  /** `client certificates` and `tokens` */
  readonly authenticators: readonly string[];
  /** Such as `RBAC`, `Webhook` or `AlwaysAllow`. */
  readonly authorizers: readonly string[];
  readonly portsWithoutTls: readonly number[];
  /** Such as `1.3`. */
  readonly tlsVersions: readonly string[];
  /** For TLS 1.2, as OpenSSL names them. */
  readonly ciphers: readonly string[];

  // Only the API server has the rest.
  readonly admissionPlugins?: readonly string[];
  readonly staticTokenUsers?: readonly string[];
  readonly encryptedResources?: readonly string[];
  readonly hasAuditLog?: boolean;
  readonly podSecurity?: {
    /** Enforced in a namespace without a label. */
    readonly level: string;
    readonly exemptions: Readonly<Record<'usernames' | 'namespaces' | 'runtimeClasses', readonly string[]>>;
  };
}

/**
 * By `kube-apiserver`, `etcd` or `kubelet/NODE`. A component that has never read valid settings is missing.
 * Several API servers are also listed as `kube-apiserver/NODE`, and the bare name has the weakest of their settings.
 */
export type SettingsByComponent = Readonly<Record<string, ComponentSettings>>;
