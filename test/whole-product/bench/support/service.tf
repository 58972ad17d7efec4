# The resources of fixtures/playbooks/small-service, with the same dependencies.
locals {
  region = "europe-west1"
}

resource "google_project" "shop" {
  project_id      = "acme-shop"
  name            = "acme-shop"
  org_id          = "123456789012"
  billing_account = "0A1B2C-3D4E5F-6A7B8C"
}

resource "google_project_service" "all" {
  for_each = toset(["compute", "iam", "run", "secretmanager", "servicenetworking", "sqladmin"])
  project  = google_project.shop.project_id
  service  = "${each.key}.googleapis.com"
}

resource "google_compute_network" "main" {
  depends_on              = [google_project_service.all]
  project                 = google_project.shop.project_id
  name                    = "main"
  auto_create_subnetworks = false
}

resource "google_compute_subnetwork" "main" {
  project                  = google_project.shop.project_id
  region                   = local.region
  name                     = "main"
  network                  = google_compute_network.main.id
  ip_cidr_range            = "10.0.0.0/20"
  private_ip_google_access = true
}

resource "google_compute_global_address" "services" {
  depends_on    = [google_compute_subnetwork.main]
  project       = google_project.shop.project_id
  name          = "main-services"
  network       = google_compute_network.main.id
  address_type  = "INTERNAL"
  purpose       = "VPC_PEERING"
  prefix_length = 16
}

resource "google_service_networking_connection" "services" {
  network                 = google_compute_network.main.id
  service                 = "servicenetworking.googleapis.com"
  reserved_peering_ranges = [google_compute_global_address.services.name]
}

resource "google_sql_database_instance" "main" {
  depends_on       = [google_service_networking_connection.services]
  project          = google_project.shop.project_id
  region           = local.region
  name             = "main"
  database_version = "POSTGRES_16"
  settings {
    edition                     = "ENTERPRISE"
    tier                        = "db-custom-1-3840"
    availability_type           = "ZONAL"
    disk_size                   = 20
    deletion_protection_enabled = true
    backup_configuration {
      enabled                        = true
      point_in_time_recovery_enabled = true
    }
    ip_configuration {
      ipv4_enabled    = false
      ssl_mode        = "ENCRYPTED_ONLY"
      private_network = google_compute_network.main.id
    }
  }
}

resource "google_secret_manager_secret" "password" {
  depends_on = [google_project_service.all]
  project    = google_project.shop.project_id
  secret_id  = "main-db-password"
  replication {
    user_managed {
      replicas {
        location = local.region
      }
    }
  }
}

resource "google_secret_manager_secret_version" "password" {
  secret      = google_secret_manager_secret.password.id
  secret_data = "made-up"
}

resource "google_sql_user" "app" {
  project  = google_project.shop.project_id
  instance = google_sql_database_instance.main.name
  name     = "app"
  password = google_secret_manager_secret_version.password.secret_data
}

resource "google_sql_database" "app" {
  depends_on = [google_sql_user.app]
  project    = google_project.shop.project_id
  instance   = google_sql_database_instance.main.name
  name       = "app"
}

resource "google_service_account" "app" {
  depends_on = [google_project_service.all]
  project    = google_project.shop.project_id
  account_id = "app-run"
}

resource "google_secret_manager_secret_iam_member" "app" {
  secret_id = google_secret_manager_secret.password.id
  role      = "roles/secretmanager.secretAccessor"
  member    = google_service_account.app.member
}

resource "google_cloud_run_v2_service" "app" {
  depends_on = [google_secret_manager_secret_iam_member.app]
  project    = google_project.shop.project_id
  location   = local.region
  name       = "app"
  ingress    = "INGRESS_TRAFFIC_ALL"
  template {
    service_account = google_service_account.app.email
    scaling {
      max_instance_count = 10
    }
    vpc_access {
      egress = "PRIVATE_RANGES_ONLY"
      network_interfaces {
        subnetwork = google_compute_subnetwork.main.id
      }
    }
    containers {
      name  = "app"
      image = "us-docker.pkg.dev/cloudrun/container/hello"
      ports {
        container_port = 8080
      }
      resources {
        limits   = { cpu = "1", memory = "512Mi" }
        cpu_idle = true
      }
      dynamic "env" {
        for_each = {
          DB_HOST = google_sql_database_instance.main.private_ip_address
          DB_NAME = google_sql_database.app.name
          DB_USER = google_sql_user.app.name
        }
        content {
          name  = env.key
          value = env.value
        }
      }
      env {
        name = "DB_PASSWORD"
        value_source {
          secret_key_ref {
            secret  = google_secret_manager_secret.password.secret_id
            version = google_secret_manager_secret_version.password.version
          }
        }
      }
    }
  }
}
