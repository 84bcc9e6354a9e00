import ClusterSim
import CommandSupport
import Dashboard
import ScenarioFiles

// The "my cluster" feature, in which users describe their own cluster and test it against failures.
extension Session {
  func showMyClusterForm() {
    state.own.updatePreview()
    state.overlays = [Overlay(.userCluster)]
  }

  func startMyClusterTrial() {
    do throws(ScenarioError) {
      let scenario = try state.own.cluster.scenario()
      rememberMyCluster()
      state.overlays = [Overlay(.userCluster)]
      propose(scenario, heading: state.own.cluster.product.title)
    } catch { say(.error, error.message) }
  }

  func openMyCluster() {
    do throws(ScenarioError) {
      let scenario = try state.own.cluster.scenario()
      rememberMyCluster()
      let name = ClusterName(state.own.cluster.product.title)
      open(scenario.configuration, scenario.name, as: name) { Timeline($0, of: scenario) }
    } catch { say(.error, error.message) }
  }

  func saveMyCluster() {
    rememberMyCluster()
    var cluster = state.own.cluster
    save(named: cluster.name) { name in
      cluster.name = name
      return cluster.file
    }
  }

  static let lastClusterFile = "last-cluster.yaml"

  /// Only the live dashboard reads or writes the user's last cluster.
  var remembersCluster: Bool { keepsProgress && self is DashboardSession }

  /// A cluster that doesn't open leaves the remembered one alone. The file has the addresses of the
  /// user's servers, so nobody else may read it.
  func rememberMyCluster() {
    let cluster = state.own.cluster
    guard remembersCluster, cluster.problem == nil, (try? cluster.simulation()) != nil else {
      return
    }
    do throws(Failure) {
      try StateFolder.write(Self.lastClusterFile, cluster.file, isPrivate: true)
    } catch {
      saveFailure = Message(.error, "cluster not remembered: \(error.message)")
    }
  }

  func forgetMyCluster() {
    StateFolder.remove(Self.lastClusterFile)
    listClusters()
    if state[page: .open]?[OpenMenuState.self].lastCluster == nil {
      say(.done, "Your last cluster is forgotten.")
    } else {
      say(.error, "can't delete \(Self.location(of: Self.lastClusterFile))")
    }
  }

  /// Saves a scenario where `O` lists it. It gets a new name instead of replacing a different one.
  func save(named base: String, text: (String) throws(ScenarioError) -> String) {
    do throws(Failure) {
      let name = try StateFolder.add(base, reusesEqual: true) { name throws(Failure) in
        do throws(ScenarioError) { return [(".yaml", try text(name))] } catch {
          throw Failure(error.message)
        }
      }
      say(.done, "saved as \(Self.location(of: name + ".yaml")); O lists it")
    } catch { say(.error, "not saved: \(error.message)") }
  }
}
